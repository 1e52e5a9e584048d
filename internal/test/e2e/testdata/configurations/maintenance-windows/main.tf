# A maintenance window with a command and a runbook as its tasks.

variable "image" { type = string }

resource "aws_iam_role" "window" {
  name = "window"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ssm.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy_attachment" "window" {
  for_each = toset(["AmazonSSMMaintenanceWindowRole", "AmazonSSMAutomationRole"])

  role       = aws_iam_role.window.name
  policy_arn = "arn:aws:iam::aws:policy/service-role/${each.key}"
}

resource "aws_ssm_document" "start" {
  name            = "start"
  document_type   = "Automation"
  document_format = "YAML"
  content = yamlencode({
    schemaVersion = "0.3"
    parameters    = { InstanceId = { type = "String" } }
    mainSteps = [{
      name   = "start", action = "aws:changeInstanceState", maxAttempts = 2, isEnd = true
      inputs = { InstanceIds = ["{{ InstanceId }}"], DesiredState = "running" }
    }]
  })
}

resource "aws_ssm_maintenance_window" "sunday" {
  name              = "sunday"
  description       = "Patches the web servers"
  schedule          = "cron(0 23 ? * TUE#2 *)"
  schedule_offset   = 5
  schedule_timezone = "Europe/Berlin"
  end_date          = "2099-01-01T00:00:00Z"
  duration          = 4
  cutoff            = 1
  enabled           = false # the provider needs an update for this
  tags              = { team = "web" }
}

resource "aws_ssm_maintenance_window_target" "web" {
  window_id         = aws_ssm_maintenance_window.sunday.id
  name              = "web"
  owner_information = "web team"
  resource_type     = "INSTANCE"

  targets {
    key    = "tag:team"
    values = ["web"]
  }
}

resource "aws_ssm_maintenance_window_task" "start" {
  window_id       = aws_ssm_maintenance_window.sunday.id
  task_type       = "AUTOMATION"
  task_arn        = aws_ssm_document.start.arn
  max_concurrency = "100%"
  max_errors      = "0"
  cutoff_behavior = "CANCEL_TASK"

  targets {
    key    = "WindowTargetIds"
    values = [aws_ssm_maintenance_window_target.web.id]
  }

  task_invocation_parameters {
    automation_parameters {
      document_version = "$LATEST"

      parameter {
        name   = "InstanceId"
        values = ["{{RESOURCE_ID}}"]
      }
    }
  }
}

resource "aws_ssm_maintenance_window_task" "patch" {
  window_id        = aws_ssm_maintenance_window.sunday.id
  name             = "patch"
  task_type        = "RUN_COMMAND"
  task_arn         = "AWS-RunPatchBaseline"
  service_role_arn = aws_iam_role.window.arn
  priority         = 2
  max_concurrency  = "1"
  max_errors       = "0"

  targets {
    key    = "WindowTargetIds"
    values = [aws_ssm_maintenance_window_target.web.id]
  }

  task_invocation_parameters {
    run_command_parameters {
      timeout_seconds = 600

      cloudwatch_config {
        cloudwatch_output_enabled = true
      }

      parameter {
        name   = "Operation"
        values = ["Install"]
      }
    }
  }
}

data "aws_ssm_maintenance_windows" "sunday" {
  filter {
    name   = "Name"
    values = [aws_ssm_maintenance_window.sunday.name]
  }

  lifecycle {
    postcondition {
      condition     = one(self.ids) == aws_ssm_maintenance_window.sunday.id
      error_message = "The filter does not find the window."
    }
  }
}
