// Code generated from gen/models and gen/members/elb.txt; DO NOT EDIT.

// Package elb holds the generated types of Elastic Load Balancing; see package gen.
package elb
