# With an account ID, version 6 of the provider asks for a bucket's tags at ACCOUNT.127.0.0.1, which no resolver knows.
provider "aws" {
  skip_requesting_account_id  = true
  skip_credentials_validation = true
}

resource "aws_s3_bucket" "files" {
  bucket        = "files"
  force_destroy = true
  tags          = { team = "web" }
}

resource "aws_s3_bucket_versioning" "files" {
  bucket = aws_s3_bucket.files.id
  versioning_configuration { status = "Enabled" }
}

resource "aws_s3_bucket_public_access_block" "files" {
  bucket            = aws_s3_bucket.files.id
  block_public_acls = true
}

resource "aws_s3_bucket_policy" "files" {
  bucket = aws_s3_bucket_public_access_block.files.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Principal = "*", Action = "s3:GetObject", Resource = "${aws_s3_bucket.files.arn}/public/*" }]
  })
}

resource "aws_s3_bucket_lifecycle_configuration" "files" {
  bucket = aws_s3_bucket.files.id
  rule {
    id     = "old"
    status = "Enabled"
    filter {}
    noncurrent_version_expiration { noncurrent_days = 30 }
    abort_incomplete_multipart_upload { days_after_initiation = 7 }
  }
  rule {
    id     = "logs"
    status = "Enabled"
    filter {
      and {
        prefix = "logs/"
        tags   = { keep = "no" }
      }
    }
    expiration { days = 7 }
  }
}

resource "aws_s3_object" "script" {
  bucket   = aws_s3_bucket_versioning.files.id
  key      = "public/set up.sh"
  content  = "echo hello"
  metadata = { owner = "web" }
  tags     = { keep = "yes" }
}
