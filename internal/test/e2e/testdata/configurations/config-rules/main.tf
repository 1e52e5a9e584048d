# A running recorder of AWS Config, two rules, and an automatic remediation.

resource "aws_iam_role" "service" {
  for_each = toset(["config", "ssm"])

  name = each.key
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "${each.key}.amazonaws.com" } }]
  })
}

resource "aws_iam_role_policy_attachment" "service" {
  for_each = { config = "service-role/AWS_ConfigRole", ssm = "AmazonEC2FullAccess" }

  role       = aws_iam_role.service[each.key].name
  policy_arn = "arn:aws:iam::aws:policy/${each.value}"
}

resource "aws_s3_bucket" "history" {
  bucket        = "history"
  force_destroy = true
}

resource "aws_sns_topic" "changes" {
  name = "changes"
}

resource "aws_config_configuration_recorder" "main" {
  role_arn = aws_iam_role.service["config"].arn

  recording_group {
    include_global_resource_types = true
  }
}

resource "aws_config_delivery_channel" "main" {
  s3_bucket_name = aws_s3_bucket.history.bucket
  s3_key_prefix  = "config"
  sns_topic_arn  = aws_sns_topic.changes.arn
  depends_on     = [aws_config_configuration_recorder.main]
}

resource "aws_config_configuration_recorder_status" "main" {
  name       = aws_config_configuration_recorder.main.name
  is_enabled = true
  depends_on = [aws_config_delivery_channel.main, aws_iam_role_policy_attachment.service]
}

resource "aws_config_config_rule" "ssh" {
  name       = "ssh"
  tags       = { team = "web" }
  depends_on = [aws_config_configuration_recorder.main]

  source {
    owner             = "AWS"
    source_identifier = "INCOMING_SSH_DISABLED"
  }
}

resource "aws_config_config_rule" "tags" {
  name             = "tags"
  description      = "Instances and volumes name their team."
  input_parameters = jsonencode({ tag1Key = "team" })
  depends_on       = [aws_config_configuration_recorder.main]

  source {
    owner             = "AWS"
    source_identifier = "REQUIRED_TAGS"
  }

  scope {
    compliance_resource_types = ["AWS::EC2::Instance", "AWS::EC2::Volume"]
  }

  evaluation_mode {
    mode = "DETECTIVE"
  }
}

resource "aws_config_remediation_configuration" "ssh" {
  config_rule_name           = aws_config_config_rule.ssh.name
  resource_type              = "AWS::EC2::SecurityGroup"
  target_type                = "SSM_DOCUMENT"
  target_id                  = "AWS-DisablePublicAccessForSecurityGroup"
  target_version             = "1"
  automatic                  = true
  maximum_automatic_attempts = 3
  retry_attempt_seconds      = 60

  parameter {
    name         = "AutomationAssumeRole"
    static_value = aws_iam_role.service["ssm"].arn
  }

  parameter {
    name           = "GroupId"
    resource_value = "RESOURCE_ID"
  }

  execution_controls {
    ssm_controls {
      concurrent_execution_rate_percentage = 25
      error_percentage                     = 20
    }
  }
}
