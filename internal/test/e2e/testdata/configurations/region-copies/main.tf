# A backup plan and lifecycle policies that copy to a second region.

# The test runs only one configuration of the provider, so aws.txt creates the vault of that region.
data "aws_caller_identity" "me" {}

resource "aws_backup_vault" "near" {
  for_each = toset(["main", "second"])

  name = each.key
}

resource "aws_backup_plan" "copied" {
  name = "copied"

  rule {
    rule_name         = "night"
    target_vault_name = aws_backup_vault.near["main"].name
    schedule          = "cron(0 2 ? * * *)"

    lifecycle {
      delete_after = 7
    }

    copy_action {
      destination_vault_arn = "arn:aws:backup:eu-west-1:${data.aws_caller_identity.me.account_id}:backup-vault:far"

      lifecycle {
        delete_after = 35
      }
    }

    copy_action {
      destination_vault_arn = aws_backup_vault.near["second"].arn
    }
  }
}

resource "aws_iam_role" "dlm" {
  name = "dlm"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "dlm.amazonaws.com" } }]
  })
}

resource "aws_dlm_lifecycle_policy" "copied" {
  for_each = { VOLUME = "EBS_SNAPSHOT_MANAGEMENT", INSTANCE = "IMAGE_MANAGEMENT" }

  description        = "copied"
  execution_role_arn = aws_iam_role.dlm.arn

  policy_details {
    policy_type    = each.value
    resource_types = [each.key]
    target_tags    = { backup = "daily" }

    schedule {
      name = "nightly"

      create_rule {
        interval = 24
        times    = ["03:00"]
      }

      retain_rule {
        count = 3
      }

      cross_region_copy_rule {
        target    = "eu-west-1"
        encrypted = true
        copy_tags = true

        retain_rule {
          interval      = 30
          interval_unit = "DAYS"
        }
      }
    }
  }
}
