package ec2

import (
	"errors"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// registerInstanceOptions adds the actions that change one option of an instance each.
func (a *API) registerInstanceOptions(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "ModifyInstanceMaintenanceOptions", Resource: "instance", Mutates: true}, a.modifyMaintenance)
	wire.Check(r, "ModifyInstanceMaintenanceOptions", func(in *gen.ModifyInstanceMaintenanceOptionsRequest) error {
		return resource.CheckOneOf("autoRecovery", in.AutoRecovery, "default", "disabled")
	})
	wire.Handle(r, wire.Spec{Name: "ModifyInstanceCpuOptions", Resource: "instance", Mutates: true}, a.modifyCPUOptions)
	a.registerCreditDefaults(r)
	wire.Handle(r, wire.Spec{Name: "ModifyInstanceCreditSpecification", Resource: "instance", Mutates: true}, a.modifyCredits)
	wire.Check(r, "ModifyInstanceCreditSpecification", func(in *gen.ModifyInstanceCreditSpecificationRequest) error {
		for _, s := range in.InstanceCreditSpecifications {
			if err := resource.CheckOneOf("cpuCredits", s.CpuCredits, creditStandard, creditUnlimited); err != nil {
				return err
			}
		}
		return nil
	})
}

func (a *API) modifyMaintenance(c *action.Call, in *gen.ModifyInstanceMaintenanceOptionsRequest) (*gen.ModifyInstanceMaintenanceOptionsResult, error) {
	i, err := getInstance(c, in.InstanceId)
	switch {
	case err != nil:
		return nil, err
	case in.AutoRecovery == nil:
		return nil, resource.MissingParameter("AutoRecovery")
	case i.state == model.StateTerminated || i.state == model.StateShuttingDown:
		return nil, apierr.New("IncorrectInstanceState", "The instance '%s' is %s: its options cannot be changed.", i.ID, i.state.Name)
	}
	next := *i.Instance
	next.AutoRecovery = *in.AutoRecovery
	return &gen.ModifyInstanceMaintenanceOptionsResult{InstanceId: &i.ID, AutoRecovery: in.AutoRecovery}, store.Instances.Put(c.Tx, &next)
}

// modifyCredits changes each instance that it can, and reports an error for each of the others.
func (a *API) modifyCredits(c *action.Call, in *gen.ModifyInstanceCreditSpecificationRequest) (*gen.ModifyInstanceCreditSpecificationResult, error) {
	out := &gen.ModifyInstanceCreditSpecificationResult{
		SuccessfulInstanceCreditSpecifications:   []*gen.SuccessfulInstanceCreditSpecificationItem{},
		UnsuccessfulInstanceCreditSpecifications: []*gen.UnsuccessfulInstanceCreditSpecificationItem{},
	}
	for _, s := range in.InstanceCreditSpecifications {
		err := a.setCredits(c, s)
		if e, ok := errors.AsType[*apierr.Error](err); ok {
			out.UnsuccessfulInstanceCreditSpecifications = append(out.UnsuccessfulInstanceCreditSpecifications,
				&gen.UnsuccessfulInstanceCreditSpecificationItem{InstanceId: s.InstanceId, Error: &gen.UnsuccessfulInstanceCreditSpecificationItemError{Code: &e.Code, Message: &e.Message}})
			continue
		}
		if err != nil {
			return nil, err
		}
		out.SuccessfulInstanceCreditSpecifications = append(out.SuccessfulInstanceCreditSpecifications, &gen.SuccessfulInstanceCreditSpecificationItem{InstanceId: s.InstanceId})
	}
	return out, nil
}

func (a *API) setCredits(c *action.Call, s *gen.InstanceCreditSpecificationRequest) error {
	i, err := getInstance(c, s.InstanceId)
	switch {
	case err != nil:
		return err
	case i.state != model.StateRunning && i.state != model.StateStopped:
		return apierr.New("IncorrectInstanceState",
			"The instance '%s' is %s. Its credit option can be changed only while it is running or stopped.", i.ID, i.state.Name)
	case i.CreditSpec == "":
		return apierr.New("InstanceCreditSpecification.NotSupported", "The instance '%s' is of type %s, which does not use CPU credits.", i.ID, i.Type)
	case s.CpuCredits == nil:
		return resource.MissingParameter("InstanceCreditSpecification.CpuCredits")
	}
	next := *i.Instance
	next.CreditSpec = *s.CpuCredits
	return store.Instances.Put(c.Tx, &next)
}
