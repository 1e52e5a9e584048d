package policy

import (
	"strconv"
	"time"

	"github.com/micacloud/mica/internal/aws/arn"
)

// SetTime sets the keys of the current time.
func (c Context) SetTime() {
	now := time.Now().UTC()
	c.Set("aws:CurrentTime", now.Format(time.RFC3339))
	c.Set("aws:EpochTime", strconv.FormatInt(now.Unix(), 10))
}

// ServiceContext returns the keys of a request by a service, such as cloudwatch.amazonaws.com, on behalf of an account's
// resource with the ARN source. account and source may be empty.
func ServiceContext(service, account, source string) Context {
	c := Context{}
	c.SetTime()
	c.Set("aws:PrincipalIsAWSService", "true")
	c.Set("aws:PrincipalServiceName", service)
	c.Set("aws:PrincipalServiceNamesList", service)
	c.Set("aws:SecureTransport", "true")
	if account != "" {
		c.Set("aws:SourceAccount", account)
		c.Set("aws:SourceOwner", account)
	}
	if source != "" {
		c.Set("aws:SourceArn", source)
	}
	if a, _ := arn.Parse(source); a.Region != "" {
		c.Set("aws:RequestedRegion", a.Region)
	}
	return c
}
