package main

import (
	"cmp"
	"slices"
	"strings"
)

// unroutedS3 are the operations that share a route with another one, or that AWS serves at another endpoint.
var unroutedS3 = []string{
	"GetBucketLifecycle", "PutBucketLifecycle", "GetBucketNotification", "PutBucketNotification", "ListDirectoryBuckets", "WriteGetObjectResponse",
}

// s3Roots are the root elements of the responses without a payload member. The model lacks them.
var s3Roots = map[string]string{
	"ListBuckets": "ListAllMyBucketsResult", "GetBucketVersioning": "VersioningConfiguration", "GetBucketTagging": "Tagging",
	"GetBucketAcl": "AccessControlPolicy", "GetBucketLifecycleConfiguration": "LifecycleConfiguration", "GetBucketCors": "CORSConfiguration",
	"GetBucketWebsite": "WebsiteConfiguration", "GetBucketLogging": "BucketLoggingStatus", "GetBucketRequestPayment": "RequestPaymentConfiguration",
	"GetBucketAccelerateConfiguration": "AccelerateConfiguration", "GetBucketNotificationConfiguration": "NotificationConfiguration",
	"ListBucketAnalyticsConfigurations": "ListBucketAnalyticsConfigurationResult", "ListBucketMetricsConfigurations": "ListMetricsConfigurationsResult",
	"ListBucketInventoryConfigurations":          "ListInventoryConfigurationsResult",
	"ListBucketIntelligentTieringConfigurations": "ListBucketIntelligentTieringConfigurationsOutput",
}

func (m *model) isS3() bool { return m.Metadata.EndpointPrefix == "s3" }

// payloadStructure returns the member that is the whole body, if that member is a structure.
func (m *model) payloadStructure(s *shape) (x member, ok bool) {
	at := slices.IndexFunc(s.Members, func(x member) bool { return x.Name == s.Payload })
	if at < 0 || m.Shapes[s.Members[at].Shape].Type != "structure" {
		return x, false
	}
	return s.Members[at], true
}

// s3Route emits the fields of a route that only S3 has.
func (g *generator) s3Route(name string) {
	op := g.Operations[name]
	in := g.Shapes[op.Input.Shape]
	_, query, _ := strings.Cut(op.HTTP.URI, "?")
	var selectors []string
	for part := range strings.SplitSeq(query, "&") {
		if key, _, _ := strings.Cut(part, "="); key != "" {
			selectors = append(selectors, key)
		}
	}
	for _, m := range in.Members {
		if slices.Contains(in.Required, m.Name) && (m.Location == "querystring" || m.Name == "CopySource") {
			selectors = append(selectors, m.LocationName)
		}
	}
	if len(selectors) > 0 {
		g.printf(", Selectors: %#v", selectors)
	}
	if !slices.Contains(g.actions, name) {
		if root := s3Roots[name]; root != "" {
			g.printf(", AnswerRoot: %q", root)
		}
		return
	}
	if m, ok := g.payloadStructure(in); ok {
		g.printf(", Root: %q", g.queryName(m))
	}
	if op.Output != nil {
		m, _ := g.payloadStructure(g.Shapes[op.Output.Shape])
		if root := cmp.Or(m.Name, s3Roots[name]); root != "" {
			g.printf(", AnswerRoot: %q", root)
		}
	}
}

// encodePayload emits a member that is the whole body of a response.
func (g *generator) encodePayload(m member) {
	f := "v." + field(m.Name)
	if g.Shapes[m.Shape].Type == "structure" {
		g.printf("b = %s.AppendXML(b)\n", f)
	} else {
		g.printf("if %s != nil {\nb = append(b, *%s...)\n}\n", f, f)
	}
}

// startTag emits the start of an element. The only attribute in any model is xsi:type.
func (g *generator) startTag(value, name string, s *shape) {
	if at := slices.IndexFunc(s.Members, func(m member) bool { return m.Attribute }); at >= 0 {
		g.printf("b = xmlenc.TypedStart(b, %q, %s.%s)\n", name, value, field(s.Members[at].Name))
	} else {
		g.printf("b = append(b, \"<%s>\"...)\n", name)
	}
}
