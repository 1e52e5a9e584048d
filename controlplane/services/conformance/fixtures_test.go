package conformance

import (
	"reflect"
	"strings"
	"sync"

	"github.com/micacloud/mica/controlplane/services/servicetest/fixtures"
	"github.com/micacloud/mica/controlplane/state/store"
)

// variables are those that the services' fixtures can use. $long is too long for any name.
var variables = strings.NewReplacer(
	"$account", account,
	"$region", region,
	"$zone", zone,
	"$image", image,
	"$role", caretaker,
	"$key", KMSKey,
	"$long", strings.Repeat("x", 3000),
)

// splitRequest splits a fixture's line "SERVICE:ACTION REST".
func splitRequest(line string) (service, action, rest string) {
	name, rest, _ := strings.Cut(line, " ")
	service, action, _ = strings.Cut(name, ":")
	return service, action, rest
}

// withFixtures adds the requests of the section create to those that need Go.
func withFixtures(things map[string][]Request) map[string][]Request {
	for _, line := range fixtures.Lines("create") {
		service, action, parameters := splitRequest(variables.Replace(line))
		things[service] = append(things[service], Request{action, parameters})
	}
	return things
}

// nameLines is read once, because each random request needs the names.
var nameLines = sync.OnceValue(func() (all [][]string) {
	for _, line := range fixtures.Lines("names") {
		all = append(all, strings.SplitN(variables.Replace(line), " ", 3))
	}
	return all
})

// addFixtureNames adds the section names to the result of plausible.
func addFixtureNames(v store.View, out map[string]string) {
	for _, line := range nameLines() {
		member, operator, source := line[0], line[1], line[2]
		if operator == "=" {
			out[member] = source
			continue
		}

		table, field, _ := strings.Cut(source, ".")
		for _, row := range store.Rows(v, table) {
			if method := reflect.ValueOf(row).MethodByName(field); method.IsValid() {
				out[member] = method.Call(nil)[0].String()
			} else {
				out[member] = reflect.ValueOf(row).Elem().FieldByName(field).Interface().(string)
			}
		}
	}
}
