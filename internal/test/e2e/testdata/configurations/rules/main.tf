# IPv6 rules and routes in a VPC without IPv6, as public modules have them by default, and AWS managed policies.
terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" { type = string }

resource "aws_vpc" "main" {
  cidr_block = "10.61.0.0/16"
}

resource "aws_default_network_acl" "main" {
  default_network_acl_id = aws_vpc.main.default_network_acl_id
  ingress {
    rule_no    = 10
    action     = "allow"
    protocol   = "-1"
    from_port  = 0
    to_port    = 0
    cidr_block = "0.0.0.0/0"
  }
  ingress {
    rule_no         = 11
    action          = "allow"
    protocol        = "-1"
    from_port       = 0
    to_port         = 0
    ipv6_cidr_block = "::/0"
  }
  egress {
    rule_no         = 10
    action          = "deny"
    protocol        = "58"
    from_port       = 0
    to_port         = 0
    icmp_type       = 128
    icmp_code       = -1
    ipv6_cidr_block = "2001:db8::/32"
  }
}

resource "aws_security_group" "inline" {
  vpc_id = aws_vpc.main.id
  ingress {
    protocol         = "icmpv6"
    from_port        = -1
    to_port          = -1
    ipv6_cidr_blocks = ["::/0"]
  }
  egress {
    description      = "both families"
    protocol         = "-1"
    from_port        = 0
    to_port          = 0
    cidr_blocks      = ["0.0.0.0/0"]
    ipv6_cidr_blocks = ["::/0"]
  }
}

resource "aws_security_group" "separate" {
  vpc_id = aws_vpc.main.id
}

resource "aws_security_group_rule" "ping" {
  security_group_id = aws_security_group.separate.id
  type              = "ingress"
  protocol          = "58"
  from_port         = -1
  to_port           = -1
  ipv6_cidr_blocks  = ["::/0"]
}

resource "aws_vpc_security_group_egress_rule" "all" {
  security_group_id = aws_security_group.separate.id
  description       = "IPv6"
  ip_protocol       = "-1"
  cidr_ipv6         = "::/0"
}

resource "aws_vpc_security_group_egress_rule" "ping" {
  security_group_id = aws_security_group.separate.id
  ip_protocol       = "icmpv6"
  from_port         = 128
  to_port           = 0
  cidr_ipv6         = "2001:db8::/32"
}

resource "aws_egress_only_internet_gateway" "main" {
  vpc_id = aws_vpc.main.id
}

resource "aws_route" "out" {
  route_table_id              = aws_vpc.main.main_route_table_id
  destination_ipv6_cidr_block = "::/0"
  egress_only_gateway_id      = aws_egress_only_internet_gateway.main.id
  lifecycle {
    postcondition {
      condition     = self.state == "active"
      error_message = "The route is not active."
    }
  }
}

data "aws_vpc" "by_alias" {
  filter {
    name   = "cidrBlock"
    values = [aws_vpc.main.cidr_block]
  }
  depends_on = [aws_vpc.main]
  lifecycle {
    postcondition {
      condition     = self.id == aws_vpc.main.id
      error_message = "The filter found another VPC."
    }
  }
}

resource "aws_iam_role" "node" {
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

data "aws_iam_policy" "node" {
  for_each = toset(["CloudWatchAgentServerPolicy", "AmazonEBSCSIDriverPolicy", "AmazonEC2ContainerRegistryReadOnly"])
  name     = each.key
}

resource "aws_iam_role_policy_attachment" "node" {
  for_each   = data.aws_iam_policy.node
  role       = aws_iam_role.node.name
  policy_arn = each.value.arn
}
