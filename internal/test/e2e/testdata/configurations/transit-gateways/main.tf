# A transit gateway with two VPCs and a VPN connection. One VPC uses the default table, and the other its own.

variable "image" {}

resource "aws_ec2_transit_gateway" "hub" {
  description                        = "hub"
  amazon_side_asn                    = 64600
  security_group_referencing_support = "enable"
  transit_gateway_cidr_blocks        = ["10.99.0.0/24"]
  tags                               = { Name = "hub" }
}

resource "aws_vpc" "spoke" {
  count      = 2
  cidr_block = "10.${count.index + 1}.0.0/16"
}

resource "aws_subnet" "spoke" {
  count      = 2
  vpc_id     = aws_vpc.spoke[count.index].id
  cidr_block = cidrsubnet(aws_vpc.spoke[count.index].cidr_block, 8, 0)
}

resource "aws_ec2_transit_gateway_vpc_attachment" "spoke" {
  count              = 2
  transit_gateway_id = aws_ec2_transit_gateway.hub.id
  vpc_id             = aws_vpc.spoke[count.index].id
  subnet_ids         = [aws_subnet.spoke[count.index].id]

  appliance_mode_support                          = count.index == 0 ? "enable" : "disable"
  transit_gateway_default_route_table_association = count.index == 0
  transit_gateway_default_route_table_propagation = count.index == 0
}

resource "aws_route" "to_hub" {
  count                  = 2
  route_table_id         = aws_vpc.spoke[count.index].main_route_table_id
  destination_cidr_block = "10.0.0.0/8"
  transit_gateway_id     = aws_ec2_transit_gateway_vpc_attachment.spoke[count.index].transit_gateway_id
}

resource "aws_ec2_transit_gateway_route_table" "isolated" {
  transit_gateway_id = aws_ec2_transit_gateway.hub.id
}

resource "aws_ec2_transit_gateway_route_table_association" "isolated" {
  transit_gateway_route_table_id = aws_ec2_transit_gateway_route_table.isolated.id
  transit_gateway_attachment_id  = aws_ec2_transit_gateway_vpc_attachment.spoke[1].id
}

resource "aws_ec2_transit_gateway_route_table_propagation" "shared" {
  transit_gateway_route_table_id = aws_ec2_transit_gateway_route_table.isolated.id
  transit_gateway_attachment_id  = aws_ec2_transit_gateway_vpc_attachment.spoke[0].id
}

resource "aws_ec2_transit_gateway_route" "blackhole" {
  transit_gateway_route_table_id = aws_ec2_transit_gateway_route_table.isolated.id
  destination_cidr_block         = "172.16.0.0/12"
  blackhole                      = true
}

resource "aws_customer_gateway" "office" {
  bgp_asn    = 65000
  ip_address = "198.51.100.1"
  type       = "ipsec.1"
}

resource "aws_vpn_connection" "office" {
  transit_gateway_id  = aws_ec2_transit_gateway.hub.id
  customer_gateway_id = aws_customer_gateway.office.id
  type                = "ipsec.1"
  static_routes_only  = true
}

resource "aws_ec2_transit_gateway_route" "office" {
  transit_gateway_route_table_id = aws_ec2_transit_gateway.hub.association_default_route_table_id
  destination_cidr_block         = "192.168.0.0/16"
  transit_gateway_attachment_id  = aws_vpn_connection.office.transit_gateway_attachment_id
}

resource "aws_ec2_managed_prefix_list" "branches" {
  name           = "branches"
  address_family = "IPv4"
  max_entries    = 2

  entry {
    cidr = "192.168.8.0/24"
  }
}

resource "aws_ec2_transit_gateway_prefix_list_reference" "branches" {
  transit_gateway_route_table_id = aws_ec2_transit_gateway_route_table.isolated.id
  prefix_list_id                 = aws_ec2_managed_prefix_list.branches.id
  transit_gateway_attachment_id  = aws_vpn_connection.office.transit_gateway_attachment_id
}

data "aws_ec2_transit_gateway_vpn_attachment" "office" {
  transit_gateway_id = aws_ec2_transit_gateway.hub.id
  vpn_connection_id  = aws_vpn_connection.office.id
}

resource "aws_security_group" "web" {
  vpc_id = aws_ec2_transit_gateway_vpc_attachment.spoke[1].vpc_id
}

resource "aws_security_group" "db" {
  vpc_id = aws_ec2_transit_gateway_vpc_attachment.spoke[0].vpc_id

  ingress {
    protocol        = "tcp"
    from_port       = 5432
    to_port         = 5432
    security_groups = [aws_security_group.web.id]
  }
}
