# Instance requirements in a template, a group and a fleet, and template settings that are only stored.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" { type = string }

data "aws_availability_zones" "all" {}

data "aws_ec2_instance_type_offerings" "small" {
  filter {
    name   = "instance-type"
    values = ["m7i.large", "m7g.large"]
  }
  lifecycle {
    postcondition {
      condition     = join(" ", self.instance_types) == "m7i.large"
      error_message = "Only the x86_64 type should be offered."
    }
  }
}

resource "aws_launch_template" "worker" {
  image_id = var.image
  instance_requirements {
    vcpu_count { min = 2 }
    memory_mib { min = 4096 }
    allowed_instance_types                           = ["c6*"]
    on_demand_max_price_percentage_over_lowest_price = 30
  }
  network_interfaces {
    interface_type = "efa"
    connection_tracking_specification { udp_timeout = 45 }
  }
}

resource "aws_launch_template" "accelerated" {
  instance_requirements {
    vcpu_count { min = 8 }
    memory_mib { min = 32768 }
    accelerator_total_memory_mib { min = 8192 }
  }
  enclave_options { enabled = true }
  license_specification {
    license_configuration_arn = "arn:aws:license-manager:eu-central-1:123456789012:license-configuration:lic-0123"
  }
  instance_market_options {
    market_type = "spot"
    spot_options { block_duration_minutes = 120 }
  }
}

resource "aws_autoscaling_group" "workers" {
  availability_zones    = [data.aws_availability_zones.all.names[0]]
  min_size              = 0
  max_size              = 8
  desired_capacity      = 4
  desired_capacity_type = "vcpu"
  force_delete          = true
  availability_zone_distribution { capacity_distribution_strategy = "balanced-only" }
  mixed_instances_policy {
    launch_template {
      launch_template_specification { launch_template_id = aws_launch_template.worker.id }
      override {
        instance_requirements {
          vcpu_count { min = 2 }
          memory_mib { min = 8192 }
          allowed_instance_types = ["m7i.*"]
        }
      }
    }
  }
}

data "aws_instances" "workers" {
  instance_tags        = { "aws:autoscaling:groupName" = aws_autoscaling_group.workers.name }
  instance_state_names = ["pending", "running"]
  filter {
    name   = "instance-type"
    values = ["m7i.large"]
  }
  lifecycle {
    postcondition {
      condition     = length(self.ids) == 2
      error_message = "Four vCPUs should be two m7i.large instances."
    }
  }
}

resource "aws_ec2_fleet" "batch" {
  type                = "instant"
  terminate_instances = true
  on_demand_options { allocation_strategy = "lowestPrice" }
  launch_template_config {
    launch_template_specification {
      launch_template_id = aws_launch_template.worker.id
      version            = "$Latest"
    }
    override { instance_type = "m7g.large" }
    override {
      instance_requirements {
        vcpu_count { min = 2 }
        memory_mib { min = 16384 }
        allowed_instance_types = ["r6i.*"]
      }
    }
  }
  target_capacity_specification {
    default_target_capacity_type = "on-demand"
    total_target_capacity        = 1
  }
  lifecycle {
    postcondition {
      condition     = self.fleet_instance_set[0].instance_type == "r6i.large"
      error_message = "The fleet should launch the cheapest matching type."
    }
  }
}
