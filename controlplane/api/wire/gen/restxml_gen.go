// Code generated from gen/models; DO NOT EDIT.

package gen

// RESTXML has the signing names of the AWS services that speak REST-XML.
var RESTXML = []string{"cloudfront", "route53", "s3"}
