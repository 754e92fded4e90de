# A post-install and post-upgrade hook that applies the license if the servers do not load it at startup.
when: facts.server and facts.has_license and not facts.license_autoload
