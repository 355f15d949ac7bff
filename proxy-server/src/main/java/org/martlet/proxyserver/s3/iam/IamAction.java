package org.martlet.proxyserver.s3.iam;

import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The calls of IAM, with the parameters that each takes.
enum IamAction {
  CREATE_USER("UserName Path Tags.member.N.Key Tags.member.N.Value"),
  GET_USER("UserName"),
  UPDATE_USER("UserName NewPath NewUserName"),
  DELETE_USER("UserName"),
  LIST_USERS("PathPrefix Marker MaxItems"),
  TAG_USER("UserName Tags.member.N.Key Tags.member.N.Value"),
  UNTAG_USER("UserName TagKeys.member.N"),
  LIST_USER_TAGS("UserName Marker MaxItems"),

  CREATE_ACCESS_KEY("UserName"),
  UPDATE_ACCESS_KEY("UserName AccessKeyId Status"),
  DELETE_ACCESS_KEY("UserName AccessKeyId"),
  LIST_ACCESS_KEYS("UserName Marker MaxItems"),
  GET_ACCESS_KEY_LAST_USED("AccessKeyId"),

  CREATE_GROUP("GroupName Path"),
  GET_GROUP("GroupName Marker MaxItems"),
  UPDATE_GROUP("GroupName NewPath NewGroupName"),
  DELETE_GROUP("GroupName"),
  LIST_GROUPS("PathPrefix Marker MaxItems"),
  ADD_USER_TO_GROUP("GroupName UserName"),
  REMOVE_USER_FROM_GROUP("GroupName UserName"),
  LIST_GROUPS_FOR_USER("UserName Marker MaxItems"),

  CREATE_POLICY("PolicyName PolicyDocument Path Description Tags.member.N.Key Tags.member.N.Value"),
  GET_POLICY("PolicyArn"),
  DELETE_POLICY("PolicyArn"),
  LIST_POLICIES("Scope OnlyAttached PolicyUsageFilter PathPrefix Marker MaxItems"),
  CREATE_POLICY_VERSION("PolicyArn PolicyDocument SetAsDefault"),
  GET_POLICY_VERSION("PolicyArn VersionId"),
  SET_DEFAULT_POLICY_VERSION("PolicyArn VersionId"),
  DELETE_POLICY_VERSION("PolicyArn VersionId"),
  LIST_POLICY_VERSIONS("PolicyArn Marker MaxItems"),
  TAG_POLICY("PolicyArn Tags.member.N.Key Tags.member.N.Value"),
  UNTAG_POLICY("PolicyArn TagKeys.member.N"),
  LIST_POLICY_TAGS("PolicyArn Marker MaxItems"),
  LIST_ENTITIES_FOR_POLICY("PolicyArn EntityFilter Marker MaxItems"),

  ATTACH_USER_POLICY("UserName PolicyArn"),
  DETACH_USER_POLICY("UserName PolicyArn"),
  LIST_ATTACHED_USER_POLICIES("UserName PathPrefix Marker MaxItems"),
  PUT_USER_POLICY("UserName PolicyName PolicyDocument"),
  GET_USER_POLICY("UserName PolicyName"),
  DELETE_USER_POLICY("UserName PolicyName"),
  LIST_USER_POLICIES("UserName Marker MaxItems"),

  ATTACH_GROUP_POLICY("GroupName PolicyArn"),
  DETACH_GROUP_POLICY("GroupName PolicyArn"),
  LIST_ATTACHED_GROUP_POLICIES("GroupName PathPrefix Marker MaxItems"),
  PUT_GROUP_POLICY("GroupName PolicyName PolicyDocument"),
  GET_GROUP_POLICY("GroupName PolicyName"),
  DELETE_GROUP_POLICY("GroupName PolicyName"),
  LIST_GROUP_POLICIES("GroupName Marker MaxItems"),

  // Nobody has these, but clients ask before they delete a user.
  GET_LOGIN_PROFILE("UserName"),
  DELETE_LOGIN_PROFILE("UserName"),
  LIST_MFA_DEVICES("UserName Marker MaxItems"),
  LIST_VIRTUAL_MFA_DEVICES("AssignmentStatus Marker MaxItems"),
  LIST_SSH_PUBLIC_KEYS("UserName Marker MaxItems"),
  LIST_SIGNING_CERTIFICATES("UserName Marker MaxItems"),
  LIST_SERVICE_SPECIFIC_CREDENTIALS("UserName ServiceName Marker MaxItems");

  private final String text =
      CaseFormat.UPPER_UNDERSCORE
          .to(CaseFormat.UPPER_CAMEL, name())
          .replace("Mfa", "MFA")
          .replace("Ssh", "SSH");
  private final ImmutableList<String> parameters;

  IamAction(String parameters) {
    this.parameters = ImmutableList.copyOf(parameters.split(" "));
  }

  static Optional<IamAction> named(String text) {
    return Stream.of(values()).filter(action -> action.text.equals(text)).findFirst();
  }

  List<String> parameters() {
    return parameters;
  }
}
