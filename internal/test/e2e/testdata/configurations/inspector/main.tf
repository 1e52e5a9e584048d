# Inspector for the account's instances.

data "aws_caller_identity" "current" {}

resource "aws_inspector2_enabler" "instances" {
  account_ids    = [data.aws_caller_identity.current.account_id]
  resource_types = ["EC2"]
}
