# Site-to-site VPN connections: with static routes, with BGP and all defaults, and with WireGuard.

variable "image" {}

resource "aws_vpc" "cloud" {
  cidr_block = "10.20.0.0/16"
}

resource "aws_subnet" "web" {
  vpc_id     = aws_vpc.cloud.id
  cidr_block = "10.20.1.0/24"
}

resource "aws_vpn_gateway" "cloud" {
  vpc_id = aws_vpc.cloud.id
}

resource "aws_route_table" "private" {
  vpc_id           = aws_vpc.cloud.id
  propagating_vgws = [aws_vpn_gateway.cloud.id]
}

resource "aws_customer_gateway" "office" {
  bgp_asn    = 65000
  ip_address = "198.51.100.1"
  type       = "ipsec.1"
}

resource "aws_vpn_connection" "static" {
  vpn_gateway_id          = aws_vpn_gateway.cloud.id
  customer_gateway_id     = aws_customer_gateway.office.id
  type                    = "ipsec.1"
  static_routes_only      = true
  local_ipv4_network_cidr = "192.168.0.0/16"

  tunnel1_inside_cidr                  = "169.254.10.0/30"
  tunnel1_preshared_key                = "first.secret"
  tunnel1_ike_versions                 = ["ikev2"]
  tunnel1_phase1_encryption_algorithms = ["AES256"]
  tunnel1_phase2_dh_group_numbers      = [14, 19]
  tunnel1_startup_action               = "start"
  tunnel1_dpd_timeout_action           = "restart"

  tunnel1_log_options {
    cloudwatch_log_options {
      log_enabled = false
    }
  }

  lifecycle {
    postcondition {
      condition     = self.tunnel1_vgw_inside_address == "169.254.10.1" && self.tunnel1_address != self.tunnel2_address
      error_message = "The first tunnel does not have its own addresses."
    }
  }
}

resource "aws_vpn_connection_route" "office" {
  vpn_connection_id      = aws_vpn_connection.static.id
  destination_cidr_block = "192.168.10.0/24"
}

resource "aws_vpn_connection" "dynamic" {
  vpn_gateway_id        = aws_vpn_gateway.cloud.id
  customer_gateway_id   = aws_customer_gateway.office.id
  type                  = "ipsec.1"
  tunnel2_preshared_key = "second.secret"

  lifecycle {
    postcondition {
      condition     = self.tunnel1_bgp_asn == "64512" && self.tunnel1_preshared_key != "second.secret"
      error_message = "The first tunnel has the wrong ASN, or the second tunnel's key."
    }
  }
}

resource "aws_customer_gateway" "home" {
  bgp_asn = 65001
  type    = "ipsec.1"
}

resource "aws_vpn_connection" "wireguard" {
  vpn_gateway_id      = aws_vpn_gateway.cloud.id
  customer_gateway_id = aws_customer_gateway.home.id
  type                = "ipsec.1"
  static_routes_only  = true

  tags = {
    "mica:tunnel"   = "wireguard"
    "mica:peer-key" = "xTIBA5rboUvnH4htodjb6e697QjLERt1NAB4mZqp8Dg="
  }

  lifecycle {
    postcondition {
      condition     = can(regex("<public_key>.{44}</public_key>", self.customer_gateway_configuration))
      error_message = "The configuration has no public key."
    }
  }
}
