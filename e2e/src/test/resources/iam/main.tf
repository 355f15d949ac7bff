terraform {
  required_providers {
    aws = { source = "localhost/hashicorp/aws" }
  }
}

variable "url" {}
variable "changed" { type = bool }

provider "aws" {
  region                      = "us-east-1"
  s3_use_path_style           = true
  skip_credentials_validation = true
  skip_metadata_api_check     = true
  skip_requesting_account_id  = true
  max_retries                 = 1
  endpoints {
    iam       = var.url
    s3        = var.url
    s3control = var.url
    sts       = var.url
  }
  default_tags {
    tags = { managed = "by tofu" }
  }
}

resource "aws_s3_bucket" "data" {
  bucket        = "data"
  force_destroy = true
}

resource "aws_iam_user" "app" {
  name          = "app"
  path          = var.changed ? "/moved/" : "/system/apps/"
  tags          = var.changed ? { stage = "live" } : { stage = "test", team = "Küche" }
  force_destroy = true
}

resource "aws_iam_user" "viewer" {
  name = "viewer@example.com"
}

resource "aws_iam_access_key" "app" {
  user = aws_iam_user.app.name
}

resource "aws_iam_access_key" "viewer" {
  user   = aws_iam_user.viewer.name
  status = var.changed ? "Inactive" : "Active"
}

resource "aws_iam_group" "writers" {
  name = "writers"
  path = var.changed ? "/" : "/teams/"
}

resource "aws_iam_group" "viewers" {
  name = "viewers"
}

resource "aws_iam_group_membership" "writers" {
  name  = "writers"
  group = aws_iam_group.writers.name
  users = var.changed ? [] : [aws_iam_user.app.name]
}

resource "aws_iam_user_group_membership" "viewer" {
  user   = aws_iam_user.viewer.name
  groups = [aws_iam_group.viewers.name]
}

data "aws_iam_policy_document" "write" {
  for_each = toset(["first", "second", "group", "in line+"])
  statement {
    actions   = ["s3:PutObject"]
    resources = ["${aws_s3_bucket.data.arn}/${each.key}"]
  }
}

resource "aws_iam_policy" "write" {
  name        = "write"
  path        = "/apps/"
  description = "Writes <one> object"
  policy      = data.aws_iam_policy_document.write[var.changed ? "second" : "first"].json
  tags        = var.changed ? { new = "" } : { old = "yes" }
}

resource "aws_iam_user_policy_attachment" "write" {
  user       = aws_iam_user.app.name
  policy_arn = aws_iam_policy.write.arn
}

data "aws_iam_policy" "read" {
  name = "AmazonS3ReadOnlyAccess"
}

resource "aws_iam_group_policy_attachment" "read" {
  group      = aws_iam_group.viewers.name
  policy_arn = data.aws_iam_policy.read.arn
}

resource "aws_iam_policy_attachment" "full" {
  count      = var.changed ? 1 : 0
  name       = "full"
  groups     = [aws_iam_group.writers.name]
  users      = [aws_iam_user.viewer.name]
  policy_arn = "arn:aws:iam::aws:policy/AmazonS3FullAccess"
}

resource "aws_iam_user_policy" "inline" {
  user   = aws_iam_user.app.name
  policy = data.aws_iam_policy_document.write["in line+"].json
}

resource "aws_iam_group_policy" "inline" {
  group  = aws_iam_group.writers.name
  policy = data.aws_iam_policy_document.write["group"].json
}

resource "aws_s3_bucket_policy" "data" {
  bucket = aws_s3_bucket.data.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { AWS = aws_iam_user.app.arn }
      Action    = "s3:PutObject"
      Resource  = "${aws_s3_bucket.data.arn}/by-arn"
      }, {
      Effect    = "Deny"
      Principal = "*"
      Action    = "s3:GetObject"
      Resource  = "${aws_s3_bucket.data.arn}/by-arn"
      Condition = { ArnEquals = { "aws:PrincipalArn" = aws_iam_user.viewer.arn } }
    }]
  })
}

output "keys" {
  value     = { app = aws_iam_access_key.app, viewer = aws_iam_access_key.viewer }
  sensitive = true
}
