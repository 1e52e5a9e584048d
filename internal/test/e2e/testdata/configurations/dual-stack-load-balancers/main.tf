# A dual-stack load balancer of each type, with IPv6 targets.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" {}

data "aws_availability_zones" "all" {}

resource "aws_vpc" "main" {
  cidr_block                       = "10.6.0.0/16"
  assign_generated_ipv6_cidr_block = true
}

resource "aws_subnet" "main" {
  count             = 2
  vpc_id            = aws_vpc.main.id
  availability_zone = data.aws_availability_zones.all.names[count.index]
  cidr_block        = cidrsubnet(aws_vpc.main.cidr_block, 8, count.index)
  ipv6_cidr_block   = cidrsubnet(aws_vpc.main.ipv6_cidr_block, 8, count.index)
}

resource "aws_instance" "web" {
  ami                 = var.image
  instance_type       = "t3.nano"
  subnet_id           = aws_subnet.main[0].id
  ipv6_address_count  = 1
  enable_primary_ipv6 = true

  metadata_options {
    http_protocol_ipv6 = "enabled"
  }
}

resource "aws_lb" "web" {
  name            = "web"
  internal        = true
  ip_address_type = "dualstack"
  subnets         = aws_subnet.main[*].id

  lifecycle {
    postcondition {
      condition     = self.ip_address_type == "dualstack"
      error_message = "The address type was lost."
    }
  }
}

resource "aws_lb" "flows" {
  name               = "flows"
  load_balancer_type = "network"
  internal           = true
  ip_address_type    = "dualstack"

  subnet_mapping {
    subnet_id    = aws_subnet.main[0].id
    ipv6_address = cidrhost(aws_subnet.main[0].ipv6_cidr_block, 80)
  }
}

locals {
  listeners = {
    web   = { balancer = aws_lb.web.arn, protocol = "HTTP", type = "instance", target = aws_instance.web.id }
    flows = { balancer = aws_lb.flows.arn, protocol = "TCP", type = "ip", target = aws_instance.web.ipv6_addresses[0] }
  }
}

resource "aws_lb_target_group" "six" {
  for_each             = local.listeners
  name                 = each.key
  protocol             = each.value.protocol
  port                 = 80
  target_type          = each.value.type
  ip_address_type      = "ipv6"
  vpc_id               = aws_vpc.main.id
  deregistration_delay = 0
}

resource "aws_lb_target_group_attachment" "six" {
  for_each         = local.listeners
  target_group_arn = aws_lb_target_group.six[each.key].arn
  target_id        = each.value.target
}

resource "aws_lb_listener" "six" {
  for_each          = local.listeners
  load_balancer_arn = each.value.balancer
  protocol          = each.value.protocol
  port              = 80

  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.six[each.key].arn
  }
}
