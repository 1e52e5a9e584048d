# Parameters and log groups with a customer managed key, a log group class, and a saved query.

variable "image" { type = string }

resource "aws_kms_key" "data" {
  deletion_window_in_days = 7
}

resource "aws_ssm_parameter" "secret" {
  for_each = toset(["Standard", "Advanced"])

  name   = "password-${each.key}"
  type   = "SecureString"
  tier   = each.key
  value  = "open sesame"
  key_id = aws_kms_key.data.id
}

resource "aws_ssm_parameter" "webhook" {
  name      = "/integrations/webhook"
  type      = "SecureString"
  data_type = "aws:ssm:integration"
  value     = jsonencode({ url = "https://hook.test/" })

  lifecycle {
    postcondition {
      condition     = self.key_id == "alias/aws/ssm"
      error_message = "A SecureString without a key must show the default key."
    }
  }
}

data "aws_ssm_parameter" "secret" {
  name = "/${aws_ssm_parameter.secret["Standard"].id}"

  lifecycle {
    postcondition {
      condition     = self.value == "open sesame"
      error_message = "The name with a leading slash must give the decrypted value."
    }
  }
}

resource "aws_cloudwatch_log_group" "audit" {
  name            = "audit"
  kms_key_id      = aws_kms_key.data.arn
  log_group_class = "INFREQUENT_ACCESS"

  lifecycle {
    postcondition {
      condition     = self.kms_key_id == aws_kms_key.data.arn && self.log_group_class == "INFREQUENT_ACCESS"
      error_message = "The group must keep its key and class."
    }
  }
}

resource "aws_cloudwatch_query_definition" "errors" {
  name            = "audit/errors"
  query_string    = "fields @message | filter @message like /ERROR/"
  log_group_names = [aws_cloudwatch_log_group.audit.name]
}
