# What a user writes who gives an instance a role, and a colleague a key.

variable "image" {}

data "aws_caller_identity" "me" {}

resource "aws_iam_role" "web" {
  name = "web"
  path = "/apps/"
  assume_role_policy = jsonencode({ Version = "2012-10-17", Statement = [{
    Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" }
  }] })
  tags = { tier = "web" }
}

resource "aws_iam_policy" "look" {
  name   = "look"
  policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Allow", Action = "ec2:Describe*", Resource = "*" }] })
}

resource "aws_iam_role_policy_attachment" "web" {
  role       = aws_iam_role.web.name
  policy_arn = aws_iam_policy.look.arn
}

resource "aws_iam_instance_profile" "web" {
  name = "web"
  role = aws_iam_role.web.name
}

resource "aws_iam_user" "amy" {
  name = "amy"
}

resource "aws_iam_user_policy" "amy" {
  name   = "look"
  user   = aws_iam_user.amy.name
  policy = aws_iam_policy.look.policy
}

resource "aws_iam_access_key" "amy" {
  user = aws_iam_user.amy.name
}

resource "aws_ssm_parameter" "image" {
  name           = "/web/image"
  type           = "String"
  insecure_value = var.image
}

resource "aws_ssm_parameter" "password" {
  name  = "/web/password"
  type  = "SecureString"
  value = "secret"
}

resource "aws_instance" "web" {
  ami                  = aws_ssm_parameter.image.insecure_value
  hibernation          = true
  instance_type        = "t3.micro"
  iam_instance_profile = aws_iam_instance_profile.web.name
}

output "seen" {
  value = data.aws_caller_identity.me.arn
}
