# A document of Systems Manager, and associations of that document and of a built-in one.

variable "image" { type = string }

resource "aws_ssm_document" "greet" {
  name            = "greet"
  document_type   = "Command"
  document_format = "YAML"
  tags            = { team = "web" }
  content = yamlencode({
    schemaVersion = "2.2"
    parameters    = { who = { type = "String", default = "world" } }
    mainSteps     = [{ name = "greet", action = "aws:runShellScript", inputs = { runCommand = ["echo {{ who }}"] } }]
  })
}

resource "aws_ssm_association" "weekly" {
  for_each = { (aws_ssm_document.greet.name) = { who = "you" }, AWS-RunPatchBaseline = { Operation = "Scan" } }

  name                = each.key
  parameters          = each.value
  schedule_expression = "cron(0 3 ? * SUN *)"
  max_concurrency     = "10%"
  compliance_severity = "HIGH"
  tags                = { team = "web" }

  targets {
    key    = "tag:team"
    values = ["web"]
  }
}
