# An experiment template with several actions and targets, a stop condition and a log group.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" {}

resource "aws_iam_role" "experiments" {
  name = "experiments"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "fis.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy_attachment" "faults" {
  for_each   = toset(["EC2", "Network"])
  role       = aws_iam_role.experiments.name
  policy_arn = "arn:aws:iam::aws:policy/service-role/AWSFaultInjectionSimulator${each.key}Access"
}

resource "aws_cloudwatch_log_group" "experiments" {
  name = "experiments"
}

resource "aws_cloudwatch_metric_alarm" "errors" {
  alarm_name          = "errors"
  namespace           = "shop"
  metric_name         = "errors"
  statistic           = "Sum"
  period              = 60
  evaluation_periods  = 1
  threshold           = 10
  comparison_operator = "GreaterThanThreshold"
}

resource "aws_fis_experiment_template" "outage" {
  description = "Lose an instance, and then a zone"
  role_arn    = aws_iam_role.experiments.arn
  tags        = { Name = "outage" }

  stop_condition {
    source = "aws:cloudwatch:alarm"
    value  = aws_cloudwatch_metric_alarm.errors.arn
  }

  target {
    name           = "web"
    resource_type  = "aws:ec2:instance"
    selection_mode = "COUNT(1)"
    resource_tag {
      key   = "app"
      value = "web"
    }
    filter {
      path   = "ImageId"
      values = [var.image]
    }
  }

  target {
    name           = "zone"
    resource_type  = "aws:ec2:subnet"
    selection_mode = "ALL"
    parameters     = { availabilityZoneIdentifier = "eu-central-1a" }
  }

  action {
    name        = "stop"
    description = "The group replaces the instance"
    action_id   = "aws:ec2:stop-instances"
    target {
      key   = "Instances"
      value = "web"
    }
  }

  action {
    name        = "disconnect"
    action_id   = "aws:network:disrupt-connectivity"
    start_after = ["stop"]
    target {
      key   = "Subnets"
      value = "zone"
    }
    parameter {
      key   = "duration"
      value = "PT5M"
    }
    parameter {
      key   = "scope"
      value = "availability-zone"
    }
  }

  experiment_options {
    account_targeting            = "single-account"
    empty_target_resolution_mode = "skip"
  }

  log_configuration {
    log_schema_version = 2
    cloudwatch_logs_configuration {
      log_group_arn = "${aws_cloudwatch_log_group.experiments.arn}:*"
    }
  }
}

data "aws_fis_experiment_templates" "outage" {
  tags       = { Name = "outage" }
  depends_on = [aws_fis_experiment_template.outage]

  lifecycle {
    postcondition {
      condition     = one(self.ids) == aws_fis_experiment_template.outage.id
      error_message = "The template is not listed with its tags."
    }
  }
}
