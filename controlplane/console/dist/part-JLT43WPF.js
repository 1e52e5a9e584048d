import{a}from"/console/part-6SP4XRWM.js";import"/console/part-Y3RWNAB2.js";import"/console/part-26UHNHKQ.js";import"/console/part-ELNOOZT3.js";export{a as Ceph};
