# Attributes of load balancers, listeners and target groups. Regular expressions and transforms need provider 6.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" {}

data "aws_vpc" "default" {
  default = true
}

data "aws_subnets" "default" {
  filter {
    name   = "vpc-id"
    values = [data.aws_vpc.default.id]
  }
}

resource "aws_security_group" "flows" {
  name   = "flows"
  vpc_id = data.aws_vpc.default.id
}

resource "aws_lb" "flows" {
  name                             = "flows"
  load_balancer_type               = "network"
  internal                         = true
  subnets                          = data.aws_subnets.default.ids
  security_groups                  = [aws_security_group.flows.id]
  dns_record_client_routing_policy = "availability_zone_affinity"

  enforce_security_group_inbound_rules_on_private_link_traffic = "off"

  access_logs {
    bucket  = "logs"
    enabled = true
  }
  lifecycle {
    postcondition {
      condition     = self.access_logs[0].enabled && self.enforce_security_group_inbound_rules_on_private_link_traffic == "off"
      error_message = "A setting of the load balancer was lost."
    }
  }
}

resource "aws_lb_target_group" "flows" {
  name               = "flows"
  protocol           = "TCP"
  port               = 5432
  vpc_id             = data.aws_vpc.default.id
  preserve_client_ip = false

  target_health_state {
    enable_unhealthy_connection_termination = false
    unhealthy_draining_interval             = 120
  }
}

resource "aws_lb_listener" "flows" {
  load_balancer_arn        = aws_lb.flows.arn
  protocol                 = "TCP"
  port                     = 5432
  tcp_idle_timeout_seconds = 900

  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.flows.arn
  }
  lifecycle {
    postcondition {
      condition     = self.tcp_idle_timeout_seconds == 900
      error_message = "The idle timeout was lost."
    }
  }
}

resource "aws_lb_target_group" "web" {
  name                              = "web"
  protocol                          = "HTTP"
  port                              = 8080
  vpc_id                            = data.aws_vpc.default.id
  load_balancing_algorithm_type     = "weighted_random"
  load_balancing_anomaly_mitigation = "on"

  target_group_health {
    dns_failover {
      minimum_healthy_targets_count      = "3"
      minimum_healthy_targets_percentage = "40"
    }
    # The provider reads both blocks back, and plans a change if one is missing.
    unhealthy_state_routing {
      minimum_healthy_targets_count = 2
    }
  }
}
