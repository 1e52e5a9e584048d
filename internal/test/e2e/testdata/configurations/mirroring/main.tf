# A mirror session from an instance to a network interface.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" {}

resource "aws_instance" "web" {
  ami           = var.image
  instance_type = "t3.nano"
}

resource "aws_network_interface" "sensor" {
  subnet_id = aws_instance.web.subnet_id
}

resource "aws_ec2_traffic_mirror_target" "sensor" {
  network_interface_id = aws_network_interface.sensor.id
  tags                 = { Name = "sensor" }
}

resource "aws_ec2_traffic_mirror_filter" "https" {
  network_services = ["amazon-dns"]
}

resource "aws_ec2_traffic_mirror_filter_rule" "https" {
  traffic_mirror_filter_id = aws_ec2_traffic_mirror_filter.https.id
  traffic_direction        = "ingress"
  rule_number              = 1
  rule_action              = "accept"
  protocol                 = 6
  source_cidr_block        = "0.0.0.0/0"
  destination_cidr_block   = "0.0.0.0/0"

  destination_port_range {
    from_port = 443
    to_port   = 443
  }
}

resource "aws_ec2_traffic_mirror_session" "web" {
  network_interface_id     = aws_instance.web.primary_network_interface_id
  traffic_mirror_target_id = aws_ec2_traffic_mirror_target.sensor.id
  traffic_mirror_filter_id = aws_ec2_traffic_mirror_filter.https.id
  session_number           = 1
}
