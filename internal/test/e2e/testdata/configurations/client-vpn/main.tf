# A Client VPN endpoint with a connection log and an authorization rule.
terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" {}

variable "associate" {
  description = "Also add a target network and a route. The provider waits four minutes after creating or deleting a target network."
  default     = false
}

resource "aws_vpc" "this" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_subnet" "this" {
  vpc_id     = aws_vpc.this.id
  cidr_block = "10.0.1.0/24"
}

resource "aws_security_group" "this" {
  vpc_id = aws_vpc.this.id
}

resource "aws_acm_certificate" "this" {
  certificate_body = file("ca.pem")
  private_key      = file("ca.pem")
}

resource "aws_cloudwatch_log_group" "this" {
  name = "vpn"
}

resource "aws_ec2_client_vpn_endpoint" "this" {
  description            = "office"
  server_certificate_arn = aws_acm_certificate.this.arn
  client_cidr_block      = "10.252.0.0/22"
  vpc_id                 = aws_vpc.this.id
  security_group_ids     = [aws_security_group.this.id]
  dns_servers            = ["10.0.0.2"]
  split_tunnel           = true
  vpn_port               = 1194
  session_timeout_hours  = 8
  tags                   = { Name = "office" }

  authentication_options {
    type                       = "certificate-authentication"
    root_certificate_chain_arn = aws_acm_certificate.this.arn
  }
  connection_log_options {
    enabled              = true
    cloudwatch_log_group = aws_cloudwatch_log_group.this.name
  }
  client_login_banner_options {
    enabled     = true
    banner_text = "Welcome"
  }
  client_connect_options {
    enabled = false
  }
}

resource "aws_ec2_client_vpn_endpoint" "defaults" {
  server_certificate_arn = aws_acm_certificate.this.arn
  client_cidr_block      = "10.240.0.0/12"

  authentication_options {
    type                       = "certificate-authentication"
    root_certificate_chain_arn = aws_acm_certificate.this.arn
  }
  connection_log_options {
    enabled = false
  }
}

resource "aws_ec2_client_vpn_authorization_rule" "this" {
  client_vpn_endpoint_id = aws_ec2_client_vpn_endpoint.this.id
  target_network_cidr    = aws_vpc.this.cidr_block
  authorize_all_groups   = true
}

resource "aws_ec2_client_vpn_network_association" "this" {
  count                  = var.associate ? 1 : 0
  client_vpn_endpoint_id = aws_ec2_client_vpn_endpoint.this.id
  subnet_id              = aws_subnet.this.id
}

resource "aws_ec2_client_vpn_route" "internet" {
  count                  = var.associate ? 1 : 0
  client_vpn_endpoint_id = aws_ec2_client_vpn_endpoint.this.id
  destination_cidr_block = "0.0.0.0/0"
  target_vpc_subnet_id   = aws_ec2_client_vpn_network_association.this[0].subnet_id
}

data "aws_ec2_client_vpn_endpoint" "this" {
  client_vpn_endpoint_id = aws_ec2_client_vpn_endpoint.this.id

  lifecycle {
    postcondition {
      condition     = self.vpn_port == 1194 && can(cidrhost("${self.dns_name}/32", 0))
      error_message = "The endpoint has another port, or no address."
    }
  }
}
