# Budgets with filters, notifications and planned limits, and a cost allocation tag.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "image" {}

resource "aws_sns_topic" "alerts" {
  name = "alerts"
}

resource "aws_ce_cost_allocation_tag" "team" {
  tag_key = "team"
  status  = "Active"
}

resource "aws_budgets_budget" "team" {
  name              = "Team web"
  budget_type       = "COST"
  limit_amount      = "120"
  limit_unit        = "USD"
  time_unit         = "MONTHLY"
  time_period_start = "2026-01-15_08:30"
  tags              = { owner = "web" }

  cost_filter {
    name   = "TagKeyValue"
    values = ["user:team$web"]
  }
  cost_types {
    include_upfront = false
    use_amortized   = true
  }
  notification {
    notification_type         = "ACTUAL"
    comparison_operator       = "GREATER_THAN"
    threshold                 = 80
    threshold_type            = "PERCENTAGE"
    subscriber_sns_topic_arns = [aws_sns_topic.alerts.arn]
  }
  notification {
    notification_type          = "FORECASTED"
    comparison_operator        = "GREATER_THAN"
    threshold                  = 150.5
    threshold_type             = "ABSOLUTE_VALUE"
    subscriber_email_addresses = ["team@mail.test"]
  }
}

resource "aws_budgets_budget" "hours" {
  budget_type  = "USAGE"
  limit_amount = "48.50"
  limit_unit   = "Hrs"
  time_unit    = "DAILY"

  cost_filter {
    name   = "UsageTypeGroup"
    values = ["EC2: Running Hours"]
  }
}

resource "aws_budgets_budget" "planned" {
  name        = "planned"
  budget_type = "COST"
  time_unit   = "QUARTERLY"

  dynamic "planned_limit" {
    for_each = { "01" = "100.0", "04" = "200.0", "07" = "50.5", "10" = "100.0" }
    content {
      start_time = "2027-${planned_limit.key}-01_00:00"
      amount     = planned_limit.value
      unit       = "USD"
    }
  }
}

data "aws_budgets_budget" "team" {
  name       = aws_budgets_budget.team.name
  depends_on = [aws_budgets_budget.team]

  lifecycle {
    postcondition {
      condition     = !self.budget_exceeded && self.budget_limit[0].amount == "120.0"
      error_message = "The new budget is exceeded, or has another limit."
    }
  }
}
