# With an account ID, version 6 of the provider asks for a bucket's tags at ACCOUNT.127.0.0.1, which no resolver knows.
provider "aws" {
  skip_requesting_account_id  = true
  skip_credentials_validation = true
}

# The test creates the queue, because the provider waits for more than a minute to create and delete one.
variable "queue" { type = string }

# A bucket in an external store cannot have replication rules.
variable "replicate" { type = bool }

resource "aws_s3_bucket" "all" {
  for_each      = toset(["inbox", "inbox-logs", "inbox-copy"])
  bucket        = each.key
  force_destroy = true
}

resource "aws_s3_bucket_notification" "inbox" {
  bucket = aws_s3_bucket.all["inbox"].id
  queue {
    queue_arn     = var.queue
    events        = ["s3:ObjectCreated:*", "s3:ObjectRemoved:Delete"]
    filter_prefix = "docs/"
    filter_suffix = ".txt"
  }
}

resource "aws_s3_bucket_logging" "inbox" {
  bucket        = aws_s3_bucket.all["inbox"].id
  target_bucket = aws_s3_bucket.all["inbox-logs"].id
  target_prefix = "inbox/"
}

resource "aws_s3_bucket_versioning" "replicated" {
  for_each = toset(var.replicate ? ["inbox", "inbox-copy"] : [])
  bucket   = aws_s3_bucket.all[each.key].id
  versioning_configuration { status = "Enabled" }
}

resource "aws_iam_role" "replicator" {
  name = "replicator"
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Principal = { Service = "s3.amazonaws.com" }, Action = "sts:AssumeRole" }]
  })
}

resource "aws_iam_role_policy" "replicator" {
  role = aws_iam_role.replicator.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      { Effect = "Allow", Action = "s3:GetObjectVersionForReplication", Resource = "arn:aws:s3:::inbox/*" },
      { Effect = "Allow", Action = ["s3:ReplicateObject", "s3:ReplicateDelete"], Resource = "arn:aws:s3:::inbox-copy/*" },
    ]
  })
}

resource "aws_s3_bucket_replication_configuration" "inbox" {
  count      = var.replicate ? 1 : 0
  depends_on = [aws_s3_bucket_versioning.replicated]
  bucket     = aws_s3_bucket.all["inbox"].id
  role       = aws_iam_role.replicator.arn
  rule {
    status = "Enabled"
    filter { prefix = "docs/" }
    delete_marker_replication { status = "Enabled" }
    destination { bucket = aws_s3_bucket.all["inbox-copy"].arn }
  }
}
