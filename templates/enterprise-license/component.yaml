# After install and upgrade: gives the servers the licence that they do not load themselves.
when: facts.server and facts.has_license and not facts.license_autoload
