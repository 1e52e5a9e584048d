# A locked vault with notifications, and a plan that selects resources by tag.

resource "aws_iam_role" "backup" {
  name = "AWSBackupTeam"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "backup.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy_attachment" "backup" {
  for_each = toset(["Backup", "Restores"])

  role       = aws_iam_role.backup.name
  policy_arn = "arn:aws:iam::aws:policy/service-role/AWSBackupServiceRolePolicyFor${each.key}"
}

resource "aws_backup_vault" "team" {
  name          = "team"
  force_destroy = true
  tags          = { team = "web" }
}

resource "aws_backup_vault" "archive" {
  name = "archive"
}

resource "aws_backup_vault_lock_configuration" "team" {
  backup_vault_name   = aws_backup_vault.team.name
  changeable_for_days = 3
  min_retention_days  = 7
  max_retention_days  = 90
}

resource "aws_sns_topic" "backups" {
  name = "backups"
}

resource "aws_backup_vault_notifications" "team" {
  backup_vault_name   = aws_backup_vault.team.name
  sns_topic_arn       = aws_sns_topic.backups.arn
  backup_vault_events = ["BACKUP_JOB_FAILED", "RESTORE_JOB_COMPLETED"]
}

resource "aws_backup_plan" "daily" {
  name = "daily"
  tags = { team = "web" }

  rule {
    rule_name                    = "night"
    target_vault_name            = aws_backup_vault_lock_configuration.team.backup_vault_name
    schedule                     = "cron(0 2 ? * * *)"
    schedule_expression_timezone = "Europe/Berlin"
    recovery_point_tags          = { kind = "daily" }

    lifecycle {
      delete_after = 14
    }
  }

  rule {
    rule_name         = "month"
    target_vault_name = aws_backup_vault.archive.name
    schedule          = "cron(0 3 1 * ? *)"
  }
}

resource "aws_backup_selection" "tagged" {
  name         = "tagged"
  plan_id      = aws_backup_plan.daily.id
  iam_role_arn = aws_iam_role.backup.arn

  selection_tag {
    type  = "STRINGEQUALS"
    key   = "backup"
    value = "daily"
  }
}

resource "aws_backup_selection" "production" {
  name          = "production"
  plan_id       = aws_backup_plan.daily.id
  iam_role_arn  = aws_iam_role.backup.arn
  resources     = ["*"]
  not_resources = ["arn:aws:ec2:*:*:volume/*"]

  condition {
    string_like {
      key   = "aws:ResourceTag/stage"
      value = "prod*"
    }
  }
}

data "aws_backup_plan" "daily" {
  plan_id = aws_backup_plan.daily.id

  lifecycle {
    postcondition {
      condition     = length(self.rule) == 2 && self.tags.team == "web"
      error_message = "The plan lacks a rule or its tag."
    }
  }
}
