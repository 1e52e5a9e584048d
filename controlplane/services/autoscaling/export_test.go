package autoscaling

// AlarmAllowed is the check that the service gives to alarms.
var AlarmAllowed = (*API).alarmAllowed
