# Virtual private gateways with routes and propagation, customer gateways, and VPC Block Public Access.

variable "image" {}

resource "aws_vpc" "site" {
  cidr_block = "10.20.0.0/16"
}

resource "aws_subnet" "web" {
  vpc_id     = aws_vpc.site.id
  cidr_block = "10.20.1.0/24"
}

resource "aws_vpn_gateway" "office" {
  vpc_id          = aws_vpc.site.id
  amazon_side_asn = 64600
  tags            = { Name = "office" }
}

resource "aws_route_table" "inline" {
  vpc_id           = aws_vpc.site.id
  propagating_vgws = [aws_vpn_gateway.office.id]

  route {
    cidr_block = "192.168.0.0/16"
    gateway_id = aws_vpn_gateway.office.id
  }
}

resource "aws_vpn_gateway_route_propagation" "main" {
  route_table_id = aws_vpc.site.main_route_table_id
  vpn_gateway_id = aws_vpn_gateway.office.id
}

data "aws_vpn_gateway" "attached" {
  attached_vpc_id = aws_vpn_gateway.office.vpc_id

  lifecycle {
    postcondition {
      condition     = self.id == aws_vpn_gateway.office.id && self.amazon_side_asn == "64600"
      error_message = "The VPC has another gateway."
    }
  }
}

resource "aws_customer_gateway" "router" {
  type        = "ipsec.1"
  ip_address  = "192.88.99.10"
  bgp_asn     = 65010
  device_name = "router"
  tags        = { Name = "router" }
}

resource "aws_customer_gateway" "large_asn" {
  type             = "ipsec.1"
  ip_address       = "192.88.99.10"
  bgp_asn_extended = 4200000010
}

resource "aws_vpc_block_public_access_options" "account" {
  internet_gateway_block_mode = "block-bidirectional"
}

resource "aws_vpc_block_public_access_exclusion" "vpc" {
  vpc_id                          = aws_vpc.site.id
  internet_gateway_exclusion_mode = "allow-egress"
}

resource "aws_vpc_block_public_access_exclusion" "web" {
  subnet_id                       = aws_subnet.web.id
  internet_gateway_exclusion_mode = "allow-bidirectional"
  tags                            = { Name = "web" }

  lifecycle {
    postcondition {
      condition     = self.resource_arn == aws_subnet.web.arn
      error_message = "The exclusion is for another resource."
    }
  }
}
