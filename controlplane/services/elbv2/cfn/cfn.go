// Package cfn has the CloudFormation providers of Elastic Load Balancing.
package cfn

import (
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

// Providers are the service's resource types.
var Providers = []*provider.Provider{loadBalancer, targetGroup, listener, rule}

// Map is provider.Map.
type Map = provider.Map

const elb = "elasticloadbalancing:"

// attributes returns the Setting of a property such as ListenerAttributes. The notes have the value that each attribute had
// before the template stated it, which returns when the attribute is removed.
func attributes(noun string) provider.Setting {
	property := noun + "Attributes"
	read := func(r *provider.Resource) model.Tags {
		return provider.TagsIn(r.Call(elb+"Describe"+property, Map{noun + "Arn": r.ID})["Attributes"])
	}

	return provider.SetBy(func(r *provider.Resource) {
		wanted := provider.TagsIn(r.Props[property])
		for key, actual := range read(r) {
			earlier, noted := r.Notes[key]
			if _, stated := wanted[key]; stated && !noted {
				r.Notes[key] = actual
			} else if noted && !stated {
				wanted[key] = earlier
				delete(r.Notes, key)
			}
		}
		if len(wanted) > 0 {
			r.Call(elb+"Modify"+property, Map{noun + "Arn": r.ID, "Attributes": provider.TagList(wanted)})
		}
	}, property).ReadBy(func(r *provider.Resource) Map {
		actual := read(r)
		return Map{property: value.Each(r.Props.Texts(property+".*.Key"), func(key string) any {
			return Map{"Key": key, "Value": actual[key]}
		})}
	})
}

// named implements Existing. The create actions return an existing resource that has the same name and settings.
func named(noun string) func(*provider.Resource) string {
	return func(r *provider.Resource) string {
		return r.Try(elb+"Describe"+noun+"s", Map{"Names": r.Props["Name"]}).Text(noun + "s.0." + noun + "Arn")
	}
}
