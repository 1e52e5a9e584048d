package trail

import "regexp"

var (
	hostedZoneID  = regexp.MustCompile(`\bZ[A-Z2-7]{19}\b`)
	healthCheckID = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)
	// createdID finds the ID of a new resource in the header Location, which is the first line of an answer.
	createdID = regexp.MustCompile(`^Location: /\S+/([\w-]+)\n`)
)

// addRoute53 adds the hosted zone or the health check that a call names in its path, or that it created.
func (r *resources) addRoute53(c *Call) {
	form := c.Request.Form
	names := []string{form.Get("Id"), form.Get("ResourceId"), form.Get("HealthCheckId")}
	if m := createdID.FindSubmatch(c.Answer); m != nil {
		names = append(names, string(m[1]))
	}
	for _, name := range names {
		if id := hostedZoneID.FindString(name); id != "" {
			r.add("AWS::Route53::HostedZone", id)
		} else if healthCheckID.MatchString(name) {
			r.add("AWS::Route53::HealthCheck", name)
		}
	}
}
