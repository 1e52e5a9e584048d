# An endpoint service, and an endpoint in a VPC with the same CIDR block.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" {}

data "aws_availability_zones" "all" {}

resource "aws_vpc" "side" {
  count      = 2
  cidr_block = "10.0.0.0/16"
}

resource "aws_subnet" "side" {
  count             = 2
  vpc_id            = aws_vpc.side[count.index].id
  cidr_block        = "10.0.1.0/24"
  availability_zone = data.aws_availability_zones.all.names[0]
}

resource "aws_lb" "service" {
  name               = "service"
  load_balancer_type = "network"
  internal           = true
  subnets            = [aws_subnet.side[0].id]
}

resource "aws_lb_target_group" "service" {
  name               = "service"
  protocol           = "TCP"
  port               = 80
  target_type        = "ip"
  vpc_id             = aws_vpc.side[0].id
  preserve_client_ip = true
}

resource "aws_vpc_endpoint_service" "service" {
  acceptance_required        = true
  network_load_balancer_arns = [aws_lb.service.arn]
  tags                       = { Name = "service" }
}

resource "aws_vpc_endpoint_service_allowed_principal" "partner" {
  vpc_endpoint_service_id = aws_vpc_endpoint_service.service.id
  principal_arn           = "arn:aws:iam::111122223333:root"
}

resource "aws_vpc_endpoint" "consumer" {
  vpc_id            = aws_vpc.side[1].id
  service_name      = aws_vpc_endpoint_service.service.service_name
  vpc_endpoint_type = "Interface"
  subnet_ids        = [aws_subnet.side[1].id]
}

resource "aws_vpc_endpoint_connection_accepter" "consumer" {
  vpc_endpoint_service_id = aws_vpc_endpoint_service.service.id
  vpc_endpoint_id         = aws_vpc_endpoint.consumer.id
}
