# An organization with a unit, an account, a service control policy, and an image that is shared with the unit.

variable "image" {}

resource "aws_organizations_organization" "campus" {
  enabled_policy_types = ["SERVICE_CONTROL_POLICY"]
}

resource "aws_organizations_organizational_unit" "labs" {
  name      = "labs"
  parent_id = aws_organizations_organization.campus.roots[0].id
  tags      = { faculty = "engineering" }
}

resource "aws_organizations_account" "robotics" {
  name              = "robotics"
  email             = "robotics@mail.test"
  parent_id         = aws_organizations_organizational_unit.labs.id
  close_on_deletion = true
  tags              = { room = "12" }
}

resource "aws_organizations_policy" "small" {
  name = "small-instances"
  tags = { reason = "capacity" }
  content = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Deny"
      Action    = ["ec2:RunInstances", "ec2:StartInstances"]
      Resource  = "arn:aws:ec2:*:*:instance/*"
      Condition = { StringNotLike = { "ec2:InstanceType" = ["*.nano", "*.micro"] } }
    }]
  })
  depends_on = [aws_organizations_organization.campus]
}

resource "aws_organizations_policy_attachment" "small" {
  for_each  = { unit = aws_organizations_organizational_unit.labs.id, account = aws_organizations_account.robotics.id }
  policy_id = aws_organizations_policy.small.id
  target_id = each.value
}

resource "aws_ami_launch_permission" "labs" {
  image_id                = var.image
  organizational_unit_arn = aws_organizations_organizational_unit.labs.arn
}

resource "aws_ami_launch_permission" "campus" {
  image_id         = var.image
  organization_arn = aws_organizations_organization.campus.arn
}

data "aws_organizations_organizational_unit_descendant_accounts" "labs" {
  parent_id  = aws_organizations_organizational_unit.labs.id
  depends_on = [aws_organizations_account.robotics]
  lifecycle {
    postcondition {
      condition     = one(self.accounts).name == "robotics"
      error_message = "The unit must contain only the new account."
    }
  }
}
