import{a}from"/console/part-DNNHCZZK.js";import"/console/part-REB42S42.js";import"/console/part-PSMB35MZ.js";import"/console/part-JMJVSEHO.js";export{a as Ceph};
