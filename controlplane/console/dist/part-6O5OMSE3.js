import{a}from"/console/part-5W77APCC.js";import"/console/part-HR53DKUR.js";import"/console/part-LPIMXUNJ.js";import"/console/part-SNOROK53.js";export{a as Ceph};
