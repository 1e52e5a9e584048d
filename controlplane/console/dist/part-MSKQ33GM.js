import{a}from"/console/part-LDYJ7N3R.js";import"/console/part-ZGZ6ICN7.js";import"/console/part-455H6OK2.js";export{a as Ceph};
