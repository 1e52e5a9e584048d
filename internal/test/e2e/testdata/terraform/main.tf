# What users of EC2 write, a module for each of their purposes. All of it is applied at once, as most of what
# Terraform costs is its start.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "endpoint" {}

variable "image" {}

# Something in each module is changed.
variable "changed" {
  default = false
}

provider "aws" {
  endpoints {
    dlm = var.endpoint
    ec2 = var.endpoint
    iam = var.endpoint
    kms = var.endpoint
    ssm = var.endpoint
    sts = var.endpoint

    acm         = var.endpoint
    autoscaling = var.endpoint
    cloudwatch  = var.endpoint
    elbv2       = var.endpoint
    logs        = var.endpoint
    sns         = var.endpoint
    sqs         = var.endpoint
  }
  default_tags {
    tags = { made-by = "terraform" }
  }
}

module "network" {
  source = "./network"
  port   = var.changed ? 2222 : 22
}

module "vpc" {
  source = "./vpc"
  image  = var.image
  dns    = !var.changed
  app    = var.changed ? "two" : "one"
}

module "access" {
  source = "./access"
  image  = var.image
}

module "filter" {
  source = "./filter"
  port   = var.changed ? 8443 : 443
}

module "instance" {
  source     = "./instance"
  public_key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ3o5c9QdVY0rVqGQ0yk1sW6a0h0o0cP1kXhXl4m7Z2b me@here"
  type       = var.changed ? "t3.small" : "t3.micro"
}

module "volume" {
  source = "./volume"
  size   = var.changed ? 20 : 10
}

module "snapshot" {
  source = "./snapshot"
  keep   = var.changed ? 14 : 7
}

module "placement" {
  source   = "./placement"
  reserved = var.changed ? 2 : 1
}

module "elastic" {
  source = "./elastic"
  image  = var.image
  size   = var.changed ? 3 : 2
}

output "network" {
  value = module.network.seen
}

output "vpc" {
  value = module.vpc.seen
}

output "access" {
  value = module.access.seen
}

output "filter" {
  value = module.filter.seen
}

output "instance" {
  value = module.instance.seen
}

output "volume" {
  value = module.volume.seen
}

output "snapshot" {
  value = module.snapshot.seen
}

output "placement" {
  value = module.placement.seen
}
