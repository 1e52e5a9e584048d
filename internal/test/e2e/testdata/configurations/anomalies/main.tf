# An alarm on a band, both types of cost monitors, and a subscription.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" {}

resource "aws_sns_topic" "alerts" {
  name = "alerts"
}

resource "aws_cloudwatch_metric_alarm" "load" {
  alarm_name          = "unusual-load"
  comparison_operator = "LessThanLowerOrGreaterThanUpperThreshold"
  evaluation_periods  = 3
  threshold_metric_id = "band"
  alarm_actions       = [aws_sns_topic.alerts.arn]

  metric_query {
    id          = "band"
    expression  = "ANOMALY_DETECTION_BAND(load)"
    label       = "Usual load"
    return_data = true
  }

  metric_query {
    id          = "load"
    return_data = true

    metric {
      namespace   = "App"
      metric_name = "Load"
      dimensions  = { Tier = "web" }
      period      = 300
      stat        = "Average"
    }
  }
}

resource "aws_ce_anomaly_monitor" "services" {
  name              = "services"
  monitor_type      = "DIMENSIONAL"
  monitor_dimension = "SERVICE"
  tags              = { owner = "web" }
}

resource "aws_ce_anomaly_monitor" "team" {
  name         = "team"
  monitor_type = "CUSTOM"

  # The provider reads absent members as null.
  monitor_specification = jsonencode({
    Tags = { Key = "user:team", Values = ["web"], MatchOptions = null }
    And  = null, Or = null, Not = null, Dimensions = null, CostCategories = null
  })
}

resource "aws_ce_anomaly_subscription" "owner" {
  name             = "owner"
  frequency        = "IMMEDIATE"
  monitor_arn_list = [aws_ce_anomaly_monitor.services.arn, aws_ce_anomaly_monitor.team.arn]
  tags             = { owner = "web" }

  subscriber {
    type    = "SNS"
    address = aws_sns_topic.alerts.arn
  }

  threshold_expression {
    dynamic "and" {
      for_each = { ABSOLUTE = "5", PERCENTAGE = "40" }

      content {
        dimension {
          key           = "ANOMALY_TOTAL_IMPACT_${and.key}"
          match_options = ["GREATER_THAN_OR_EQUAL"]
          values        = [and.value]
        }
      }
    }
  }
}
