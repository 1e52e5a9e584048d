# VPC endpoints of both types, AWS's prefix lists and an IPv6 prefix list.
terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" {}

data "aws_region" "this" {}

resource "aws_vpc" "this" {
  cidr_block           = "10.0.0.0/16"
  enable_dns_hostnames = true
}

resource "aws_subnet" "this" {
  vpc_id     = aws_vpc.this.id
  cidr_block = "10.0.1.0/24"
}

resource "aws_route_table" "this" {
  vpc_id = aws_vpc.this.id
}

data "aws_prefix_list" "s3" {
  name = "com.amazonaws.${data.aws_region.this.name}.s3"
}

data "aws_ec2_managed_prefix_list" "cloudfront" {
  name = "com.amazonaws.global.cloudfront.origin-facing"
}

resource "aws_ec2_managed_prefix_list" "offices" {
  name           = "offices"
  address_family = "IPv6"
  max_entries    = 2
  entry {
    cidr = "2001:db8::/32"
  }
}

resource "aws_security_group" "this" {
  vpc_id = aws_vpc.this.id
  ingress {
    protocol        = "tcp"
    from_port       = 443
    to_port         = 443
    prefix_list_ids = [data.aws_ec2_managed_prefix_list.cloudfront.id, aws_ec2_managed_prefix_list.offices.id]
  }
  egress {
    protocol        = "tcp"
    from_port       = 443
    to_port         = 443
    prefix_list_ids = [data.aws_prefix_list.s3.id]
  }
}

data "aws_vpc_endpoint_service" "ssm" {
  service      = "ssm"
  service_type = "Interface"
}

resource "aws_vpc_endpoint" "ssm" {
  vpc_id              = aws_vpc.this.id
  service_name        = data.aws_vpc_endpoint_service.ssm.service_name
  vpc_endpoint_type   = "Interface"
  subnet_ids          = [aws_subnet.this.id]
  security_group_ids  = [aws_security_group.this.id]
  private_dns_enabled = true
  tags                = { Name = "ssm" }
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Principal = "*", Action = "ssm:Get*", Resource = "*" }]
  })
  subnet_configuration {
    subnet_id = aws_subnet.this.id
    ipv4      = "10.0.1.10"
  }
  lifecycle {
    postcondition {
      condition     = self.state == "available" && contains(self.dns_entry[*].dns_name, data.aws_vpc_endpoint_service.ssm.private_dns_name)
      error_message = "The endpoint is not available under its private DNS name."
    }
  }
}

resource "aws_vpc_endpoint" "s3" {
  vpc_id       = aws_vpc.this.id
  service_name = data.aws_prefix_list.s3.name
  lifecycle {
    postcondition {
      condition     = self.prefix_list_id == data.aws_prefix_list.s3.id
      error_message = "The endpoint does not have S3's prefix list."
    }
  }
}

resource "aws_vpc_endpoint_route_table_association" "s3" {
  vpc_endpoint_id = aws_vpc_endpoint.s3.id
  route_table_id  = aws_route_table.this.id
}
