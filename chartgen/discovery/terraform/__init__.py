"""The reader for Terraform and OpenTofu.

- `syntax` parses HCL, and `configuration` finds the modules.
- `expressions`, `templates` and `functions` evaluate expressions to a `Value` that knows where it is written.
- `workspace`, `modules` and `resources` supply the names that expressions refer to.
- `reader` and `plan` collect the arguments of each `helm_release`, and `releases` turns them into a deployment.
"""

from chartgen.discovery.terraform.plan import read_plan
from chartgen.discovery.terraform.reader import read_deployments

__all__ = ["read_deployments", "read_plan"]
