package provider

import "github.com/micacloud/mica/controlplane/compute/publisher"

// ResolveImage replaces the ImageId in a request, if the operator has given that ID of another cloud to an image. EC2's own actions
// do not accept such IDs, because Terraform would find another image than it asked for, and replace the instance in every run.
func (r *Resource) ResolveImage(request Map) {
	stated := request.Text("ImageId")
	if i := publisher.ByForeignID(r.As, r.Env.Operator, r.As.Owner(), stated); i != nil {
		request["ImageId"], r.Notes[stated+" "+i.ID] = i.ID, "resolved"
		r.Event("Using the image %s (%s) for %s", i.ID, i.Name, stated)
	}
}

// RestateImage undoes ResolveImage in a response, so that drift detection finds the template's ID.
func (r *Resource) RestateImage(found Map, stated string) {
	if r.Notes[stated+" "+found.Text("ImageId")] != "" {
		found["ImageId"] = stated
	}
}
